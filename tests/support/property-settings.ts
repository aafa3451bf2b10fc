import * as fc from 'fast-check';

/**
 * Every run tries the same inputs, so that a failure can be attributed to the change that caused it. `PROPERTY_SEED`
 * selects other inputs.
 */
const seed = Number(process.env.PROPERTY_SEED ?? 1);

/**
 * If a property sets a maximum length for an array or string, lengths up to it are tried. By default, they stay near
 * ten.
 */
fc.configureGlobal({ seed, defaultSizeToMaxWhenMaxSpecified: true });
