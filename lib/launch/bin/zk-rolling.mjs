#!/usr/bin/env node
import { runBundle } from './run-bundle.mjs';

runBundle('zkRolling', 'zk-rolling.js');
