// Sets the clock of a Node program ahead by CLOCK_AHEAD_MS. Load it with `--require`.
const ahead = Number(process.env.CLOCK_AHEAD_MS ?? 0);
const RealDate = Date;
const realNow = RealDate.now;
RealDate.now = () => realNow() + ahead;
globalThis.Date = new Proxy(RealDate, {
  construct: (target, given, made) =>
    Reflect.construct(target, given.length === 0 ? [RealDate.now()] : given, made),
});
const origin = performance.timeOrigin + ahead;
Object.defineProperty(performance, 'timeOrigin', { get: () => origin });
