// Servers and engines run until the last test has ended, because an engine may repeat an inquiry at any time,
// and a port that was closed early could by then be another program's.
const steps = [];

export function atEnd(step) {
  steps.push(step);
}

export async function cleanUp() {
  await Promise.all(steps.splice(0).map((step) => step()));
}
