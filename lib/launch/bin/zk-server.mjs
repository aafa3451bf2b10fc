#!/usr/bin/env node
import { runBundle } from './run-bundle.mjs';

runBundle('zkServer', 'zk-server-command.js');
