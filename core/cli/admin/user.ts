import { findByIdOrName } from "#core/kernel/operations/find-by-id-or-name.ts";
import { policyMinutesMax, policyMinutesMin, twoFactorScopes } from "#core/platform/access/names.ts";
import type { LocalRuntime } from "#core/runtime/index.ts";
import {
  parseArguments,
  parseArgumentsWithFormat,
  parseChoiceFlag,
  parseWholeNumberFlag,
  requirePositionals,
} from "../arguments.ts";
import { userCommand } from "../commands/database.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { writeTable } from "../terminal/table.ts";
import { resolveGrantFlags } from "./grant-flags.ts";
import { withDatabase } from "./with-database.ts";

/** snapkeep user list|create|reset|reset-second-factor|revoke-sessions|policy */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const [action, ...rest] = args;
  switch (action) {
    case "list":
      return printUsers(rest, io);
    case "create":
      return createUserAndPrintPassword(rest, io);
    case "reset":
      return resetPasswordAndEndSessions(rest, io);
    case "reset-second-factor":
      return runForUser(rest, io, async (local, { id, name }) => {
        await local.execute("people.resetSecondFactor", { id });
        return `Removed the authenticator app and passkeys of ${name}.`;
      });
    case "revoke-sessions":
      return runForUser(rest, io, async (local, { id, name }) => {
        const { ended } = await local.execute("people.endSessions", { id });
        return `${ended} ${ended === 1 ? "session" : "sessions"} of ${name} ended.`;
      });
    case "policy":
      return showOrChangeSignInPolicy(rest, io);
    default:
      throw new UsageError("Use user list, create, reset, reset-second-factor, revoke-sessions or policy.");
  }
}

async function runForUser(
  args: readonly string[],
  io: CommandIo,
  work: (local: LocalRuntime, user: { id: string; name: string }) => Promise<string>,
): Promise<ExitCode> {
  const { positionals } = parseArguments(args, {});
  const [nameOrId = ""] = requirePositionals(positionals, 1, 1, "the username");
  return withDatabase(async (local) => {
    await io.out.write(`${await work(local, await requireUser(local, nameOrId))}\n`);
    return exitCodes.fine;
  });
}

async function requireUser(local: LocalRuntime, nameOrId: string): Promise<{ id: string; name: string }> {
  const { people: users } = await local.execute("people.list", {});
  const match = findByIdOrName(users, nameOrId);
  if (match === undefined) throw new UsageError(`No user named ${nameOrId}.`);
  return match;
}

async function resetPasswordAndEndSessions(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { positionals, format } = parseArgumentsWithFormat(args, userCommand.actions.reset.flags);
  const [nameOrId = ""] = requirePositionals(positionals, 1, 1, "the username");
  return withDatabase(async (local) => {
    const { id, name } = await requireUser(local, nameOrId);
    const { password } = await local.execute("people.resetPassword", { id });
    const text = `One-time password for ${name}. All sessions were ended.\n${password}`;
    await io.out.write(`${format === "json" ? JSON.stringify({ name, password }) : text}\n`);
    return exitCodes.fine;
  });
}

async function createUserAndPrintPassword(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, userCommand.actions.create.flags);
  const [name = ""] = requirePositionals(positionals, 1, 1, "the username");
  return withDatabase(async (local) => {
    const grants = await resolveGrantFlags(local, values, io);
    const breakGlass = values["break-glass"] === true;
    const created = await local.execute("people.create", { name, grants, breakGlass });
    if (format === "json") {
      await writeJson(io, { name: created.name, password: created.password });
      return exitCodes.fine;
    }
    await io.errors.write(`One-time password for ${created.name}:\n`);
    await io.errors.flush();
    await io.out.write(`${created.password}\n`);
    return exitCodes.fine;
  });
}

async function printUsers(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { format } = parseArgumentsWithFormat(args, userCommand.actions.list.flags);
  return withDatabase(async (local) => {
    const { people: users } = await local.execute("people.list", {});
    if (format === "json") await writeJson(io, users);
    else {
      const rows = users.map((user) => [
        user.name,
        user.role,
        user.disabledAt === null ? "active" : "disabled",
        user.ways.provider ?? (user.breakGlass ? "local, break-glass" : "local"),
        String(user.sessions),
        user.lastSignInAt?.slice(0, 16) ?? "never",
      ]);
      await writeTable(io.out.write, ["Name", "Role", "State", "Account", "Sessions", "Last sign-in"], rows);
    }
    return exitCodes.fine;
  });
}

/** snapkeep user policy: shows the sign-in policy, after changing the parts that are given. */
function showOrChangeSignInPolicy(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, userCommand.actions.policy.flags);
  requirePositionals(positionals, 0, 0, "only flags");
  return withDatabase(async (local) => {
    const before = await local.execute("people.signInPolicy", {});
    const providerEnforces = values["provider-enforces"];
    const policy = {
      twoFactor: parseChoiceFlag("two-factor", values["two-factor"], twoFactorScopes, before.twoFactor),
      providerEnforcesTwoFactor:
        parseChoiceFlag(
          "provider-enforces",
          providerEnforces,
          ["yes", "no"],
          before.providerEnforcesTwoFactor ? "yes" : "no",
        ) === "yes",
      recentMinutes: parseMinutes("recent", values.recent, before.recentMinutes),
      idleMinutes: parseMinutes("idle", values.idle, before.idleMinutes),
    };
    if ((values["two-factor"] ?? providerEnforces ?? values.recent ?? values.idle) !== undefined) {
      const { warning } = await local.execute("people.setSignInPolicy", policy);
      if (warning !== null) await io.errors.write(`Warning: ${warning} Use --provider-enforces yes.\n`);
    }
    const statement = policy.providerEnforcesTwoFactor
      ? "\nThe identity provider enforces two-factor authentication."
      : "";
    const text = `Two-factor authentication: ${policy.twoFactor}\nRecent sign-in: ${formatMinutesOrOff(policy.recentMinutes)}\nIdle timeout: ${formatMinutesOrOff(policy.idleMinutes)}${statement}`;
    await io.out.write(`${format === "json" ? JSON.stringify(policy) : text}\n`);
    return exitCodes.fine;
  });
}

function parseMinutes(flag: string, value: string | undefined, fallback: number | null): number | null {
  if (value === "off") return null;
  return parseWholeNumberFlag(flag, value, [policyMinutesMin, policyMinutesMax]) ?? fallback;
}

const formatMinutesOrOff = (minutes: number | null): string => (minutes === null ? "off" : `${minutes} min`);
