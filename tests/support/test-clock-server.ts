// Loaded into a console by tests/support/console.ts. `POST /30000` advances its clock by 30 s, and responds when the
// work that became due is done.
import { createServer } from 'node:http';
import { installTestClock } from './test-clock.ts';

const clock = installTestClock();
createServer((request, response) => {
  response.shouldKeepAlive = false;
  void clock.advance(Number(request.url!.slice(1))).then(() => response.end());
})
  .listen(Number(process.env.ZOODECK_TEST_CLOCK_PORT), '127.0.0.1')
  .unref();
