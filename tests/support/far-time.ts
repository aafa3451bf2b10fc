/** A UTC time of day 12 hours away, so that no daily task becomes due while the tests run. */
export const farTime = `${String((new Date().getUTCHours() + 12) % 24).padStart(2, '0')}:30`;
