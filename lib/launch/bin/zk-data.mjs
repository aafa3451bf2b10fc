#!/usr/bin/env node
import { runBundle } from './run-bundle.mjs';

runBundle('zkData', 'zk-data.js');
