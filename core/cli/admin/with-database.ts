import { existsSync } from "node:fs";
import path from "node:path";
import { deferAsync } from "#core/kernel/disposal.ts";
import type { Env } from "#core/kernel/env.ts";
import { isAppError } from "#core/kernel/errors.ts";
import { createLogger } from "#core/kernel/logger.ts";
import { readCommandEnv } from "#core/kernel/settings/archives-folder.ts";
import { ensureFullStop } from "#core/kernel/text/sentence.ts";
import { type LocalRuntime, openLocalRuntime } from "#core/runtime/index.ts";
import { UsageError } from "../exit.ts";

/** A build has the migrations next to the program. In a checkout, it runs from dist/ or core/cli/admin/. */
export function findMigrationsFolder(): string {
  const programFolder = import.meta.dirname;
  const bundledFolder = path.join(programFolder, "migrations");
  if (existsSync(bundledFolder)) return bundledFolder;
  const project =
    path.basename(programFolder) === "dist"
      ? path.join(programFolder, "..")
      : path.join(programFolder, "..", "..", "..");
  return path.join(project, "prisma", "migrations");
}

/**
 * Opens the database in SNAPKEEP_DATA, even while a server is running, and closes it after `work`.
 * @throws UsageError with the reason of a refusal.
 */
export async function withDatabase<T>(
  work: (local: LocalRuntime) => Promise<T>,
  { mayMigrate = true, env }: { mayMigrate?: boolean; env?: Env } = {},
): Promise<T> {
  try {
    const local = await openLocalRuntime({
      env: env ?? readCommandEnv(),
      log: createLogger("silent"),
      migrationsFolder: findMigrationsFolder(),
      mayMigrate,
    });
    await using _local = deferAsync(local.close);
    return await work(local);
  } catch (error) {
    if (!isAppError(error)) throw error;
    const { field, userMessage } = error;
    const isUnnamed = field !== undefined && !userMessage.includes(`"${field}"`);
    throw new UsageError(`${isUnnamed ? `${field}: ` : ""}${ensureFullStop(userMessage)}`);
  }
}
