import { execFileSync } from "node:child_process";
import { getPriority } from "node:os";
import { expect, it } from "vitest";

const source = new URL("lower-priority.ts", import.meta.url);

// The process takes on its niceness after it has loaded, because it then gets almost no time on a busy host.
const program = `
  import { getPriority, setPriority } from "node:os";
  import { lowerPriority } from ${JSON.stringify(source)};
  if (process.getuid() === 0) process.setuid(65534);
  setPriority(Number(process.argv[1]));
  lowerPriority();
  process.stdout.write(String(getPriority()));`;

it.for([
  { service: 0, thread: 10 },
  { service: 11, thread: 11 },
])(
  "a thread of an unprivileged service with Nice=$service runs with $thread",
  { tags: "linux" },
  ({ service, thread }) => {
    // The tests can run under nice themselves.
    const reachable = (nice: number) => String(Math.max(nice, getPriority()));
    const args = ["--import", "tsx", "--input-type=module", "--eval", program, reachable(service)];
    expect(execFileSync(process.execPath, args, { encoding: "utf8" })).toBe(reachable(thread));
  },
);
