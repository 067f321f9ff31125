import { readdirSync, readFileSync } from "node:fs";
import type { SingleServer } from "#testing/consul-cluster.ts";

/** Linux's scheduler counts nanoseconds for each thread. The process's own counter has steps of 10 ms. */
export function readCpuMs({ server }: SingleServer): number {
  const tasks = `/proc/${server.pid()}/task`;
  const times = readdirSync(tasks).map((id) =>
    Number.parseInt(readFileSync(`${tasks}/${id}/schedstat`, "utf8"), 10),
  );
  return times.reduce((sum, ns) => sum + ns / 1e6, 0);
}
