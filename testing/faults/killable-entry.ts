// The program of a tested server process: the runtime and the HTTP server without Next. The test that started it sends
// its commands, and it ends with that test.

import { flushCompileCache } from "node:module";
import { readEnv } from "#core/kernel/env.ts";
import { toAppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { systemClock } from "#core/kernel/time/clock.ts";
import { buildRuntime, waitForActiveLease } from "#core/runtime/index.ts";
import { migrationsFolder } from "../fresh-records.ts";
import { testRequest } from "../runtime.ts";
import { openTestServer } from "../test-server.ts";
import { createHold } from "./hold.ts";
import type { FromServer, ToServer } from "./killable-messages.ts";

function tell(message: FromServer): void {
  process.send?.(message);
}

async function main(): Promise<void> {
  const hold = createHold();
  const env = readEnv();
  const log = createLogger(env.SNAPKEEP_LOG_LEVEL);
  const aheadMs = Number(process.env.CLOCK_AHEAD_MS);
  const clock = { ...systemClock, nowMs: () => Date.now() + aheadMs };
  const url = process.env.WITH_LEASE === undefined ? undefined : env.SNAPKEEP_DATABASE_URL;
  const lease = url === undefined ? null : await waitForActiveLease({ env, log, url, migrationsFolder });
  const runtime = await buildRuntime({
    env,
    log,
    migrationsFolder,
    clock,
    aroundStore: hold.around,
    lease: lease ?? undefined,
  });
  const server = await openTestServer(runtime);

  async function obey(order: ToServer): Promise<unknown> {
    switch (order.kind) {
      case "execute":
        return runtime.execute(order.name, order.caller, order.input, testRequest());
      case "hold":
        void hold.next(order.point).reached.then(() => tell({ kind: "reached", call: order.call }));
        return null;
      case "sweep":
      case "copy":
      case "watch":
        return runtime[order.kind]();
      case "signIn":
        return server.signIn();
      case "stop":
        await server.close();
        await runtime.stop();
        return lease?.release();
      default:
        return order satisfies never;
    }
  }
  process.on("message", (order: ToServer) => {
    obey(order).then(
      (output) => tell({ kind: "answer", call: order.call, output: output ?? null }),
      (error: unknown) => {
        const { code, userMessage } = toAppError(error);
        tell({ kind: "refusal", call: order.call, code, text: userMessage });
      },
    );
  });
  // Node would only write it at an exit, which this process never reaches.
  flushCompileCache();
  tell({ kind: "ready", origin: server.origin, cookie: server.cookie, user: server.user });
}

process.on("disconnect", () => process.exit(0));
main().catch((error: unknown) => {
  tell({ kind: "failed", text: error instanceof Error ? (error.stack ?? error.message) : String(error) });
  process.exitCode = 1;
  process.disconnect?.();
});
