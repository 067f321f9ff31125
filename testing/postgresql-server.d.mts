import type { ChildProcess } from "node:child_process";

export function startPostgresqlServer(options: {
  programs: string;
  folder: string;
  port: number;
  isDurable?: boolean;
  hasSocket?: boolean;
}): Promise<{ child: ChildProcess; url: string }>;
