// Loaded through NODE_OPTIONS, so that a console, its recorder and its members all run at another date. Stored data then never expires.
const aheadMs = Number(process.env.ZOODECK_TEST_DATE_SHIFT_MS);
const realNow = Date.now;
Date.now = () => realNow() + aheadMs;
