#!/usr/bin/env node
import { runBundle } from './run-bundle.mjs';

runBundle('zkCli', 'zk-cli.js');
