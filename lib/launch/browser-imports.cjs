/**
 * A loader for the build of the pages that the server renders. Only the browser loads the code behind `lazyComponent`
 * and `onDemand`, so the server's copy of it would only enlarge the build.
 * @param {string} source
 * @returns {string}
 */
module.exports = (source) => source.replace(/(?<!typeof )\bimport\('[^']+'\)/g, 'new Promise(() => {})');
