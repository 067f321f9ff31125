import type { Server } from "node:http";
import type { Env } from "#core/kernel/env.ts";
import { AppError } from "#core/kernel/errors.ts";

type PortSetting = "SNAPKEEP_PORT" | "SNAPKEEP_METRICS_PORT";

/** @throws AppError with the reason, and the variable to change. */
export const listen = (server: Server, env: Env, setting: PortSetting = "SNAPKEEP_PORT"): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once("error", (cause) =>
      reject(new AppError("internal", describeListenError(cause, env, setting), { cause })),
    );
    server.listen(env[setting], env.SNAPKEEP_HOST, resolve);
  });

function describeListenError(error: NodeJS.ErrnoException, env: Env, setting: PortSetting): string {
  const { SNAPKEEP_HOST: host, [setting]: port } = env;
  switch (error.code) {
    case "EADDRINUSE":
      return `Port ${port} is already in use. Stop the other process, or set ${setting} to another port.`;
    case "EACCES":
      return `This user can't listen on port ${port}. Set ${setting} to a port above 1023.`;
    case "EADDRNOTAVAIL":
    case "ENOTFOUND":
      return `${host} isn't an IP address of this host. Set SNAPKEEP_HOST to a local address, or to 0.0.0.0 for all.`;
    default:
      return `Snapkeep can't listen on ${host}, port ${port}: ${error.message}`;
  }
}
