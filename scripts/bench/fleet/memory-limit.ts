import { existsSync, mkdirSync, readFileSync, rmdirSync, writeFileSync } from "node:fs";
import path from "node:path";

/** The folder of this process's cgroup, and the names of its files for memory and swap. */
function findOwnGroup(): { folder: string; memory: string; swap: string } {
  const groups = readFileSync("/proc/self/cgroup", "utf8");
  const [, first] = /^\d+:memory:(.*)$/m.exec(groups) ?? [];
  if (first !== undefined)
    return {
      folder: `/sys/fs/cgroup/memory${first}`,
      memory: "memory.limit_in_bytes",
      swap: "memory.swappiness",
    };
  const [, second = "/"] = /^0::(.*)$/m.exec(groups) ?? [];
  return { folder: `/sys/fs/cgroup${second}`, memory: "memory.max", swap: "memory.swap.max" };
}

/**
 * Creates a cgroup below that of this process, in which the kernel kills what needs more than `bytes`.
 * @returns `through`: the command that starts a program in it. null: this host or this user can't create one.
 */
export function createMemoryLimit(bytes: number): (Disposable & { through: string[] }) | null {
  let made: string | null = null;
  const remove = () => {
    if (made !== null) rmdirSync(made);
    made = null;
  };
  // A signal ends the bench without its usual cleanup.
  process.once("exit", remove);
  try {
    const { folder, memory, swap } = findOwnGroup();
    const group = path.join(folder, `snapkeep-bench-${process.pid}`);
    mkdirSync(group);
    made = group;
    writeFileSync(path.join(group, memory), String(bytes), { flag: "r+" });
    if (existsSync(path.join(group, swap))) writeFileSync(path.join(group, swap), "0");
    return {
      through: ["sh", "-c", 'echo $$ > "$0" && exec "$@"', path.join(group, "cgroup.procs")],
      [Symbol.dispose]: remove,
    };
  } catch {
    remove();
    return null;
  }
}
