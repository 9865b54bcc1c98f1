// Moves Date by CLOCK_OFFSET_S seconds, which tools/scripts/on-day.sh sets. Without it, nothing changes.
const offsetMs = Number(process.env.CLOCK_OFFSET_S ?? 0) * 1000

// This also runs in the browser, so it can use nothing else of this file.
function shiftDate(byMs) {
  const realNow = Date.now
  const now = () => realNow() + byMs
  Date.now = now
  globalThis.Date = new Proxy(Date, {
    construct: (real, args, target) => Reflect.construct(real, args.length ? args : [now()], target),
  })
}

if (offsetMs) shiftDate(offsetMs)

/** Gives the pages of a browser context the same date as this process. */
export async function shareClock(context) {
  if (offsetMs) await context.addInitScript(shiftDate, offsetMs)
}
