import { createLabelerForClusters } from "#core/kernel/text/datacenter-label.ts";
import type { TokenView } from "#core/platform/tokens/contract.ts";
import { parseArguments, parseArgumentsWithFormat, requirePositionals } from "../arguments.ts";
import { tokenCommand as command } from "../commands/database.ts";
import { type ExitCode, exitCodes, UsageError } from "../exit.ts";
import { generateToken, parseLifeFlags } from "../generate-token.ts";
import { type CommandIo, writeJson } from "../io.ts";
import { escapeForTerminal } from "../terminal/escape.ts";
import { writeTable } from "../terminal/table.ts";
import { resolveGrantFlags } from "./grant-flags.ts";
import { withDatabase } from "./with-database.ts";

/** snapkeep token create|generate|list|revoke */
export async function run(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const [action, ...rest] = args;
  if (action === "create") return createAndPrintToken(rest, io);
  if (action === "generate") return generateToken(rest, io);
  if (action === "list") return printTokens(rest, io);
  if (action === "revoke") return revokeToken(rest, io);
  throw new UsageError("Use token create, token generate, token list or token revoke.");
}

async function createAndPrintToken(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { values, positionals, format } = parseArgumentsWithFormat(args, command.actions.create.flags);
  requirePositionals(positionals, 0, 0, "only flags, such as --cluster NAME");
  const { name } = values;
  if (name === undefined) throw new UsageError("--name is required: what the token is for.");
  const lifeDays = parseLifeFlags(values);
  return withDatabase(async (local) => {
    const grants = await resolveGrantFlags(local, values, io);
    const created = await local.execute("tokens.create", { name, grants, lifeDays });
    if (format === "json") await writeJson(io, created);
    else {
      // Only the token goes to stdout, so that a script can capture it.
      await io.errors.write(
        `${describeToken(created.token, await local.clusters.list())}\nCopy it now. It won't be shown again:\n`,
      );
      await io.errors.flush();
      await io.out.write(`${created.text}\n`);
    }
    return exitCodes.fine;
  });
}

type Clusters = readonly { id: string; name: string }[];

function describeToken(token: TokenView, clusters: Clusters): string {
  const until = token.expiresAt === null ? "never expires" : `expires ${token.expiresAt.slice(0, 10)}`;
  return `Token ${token.id}, ${token.name}: ${describeGrants(token, clusters)}, ${until}.`;
}

function describeGrants({ grants }: TokenView, clusters: Clusters): string {
  const formatDatacenter = createLabelerForClusters(clusters);
  return grants
    .map(({ role, clusterId, datacenter, folder }) => {
      if (clusterId === null) return `${role} for all clusters`;
      const clusterName = clusters.find(({ id }) => id === clusterId)?.name ?? clusterId;
      return `${role} for ${folder === undefined ? "" : `${escapeForTerminal(folder)} in `}${datacenter === null ? clusterName : formatDatacenter({ clusterId, clusterName, datacenter })}`;
    })
    .join(", ");
}

async function printTokens(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { format } = parseArgumentsWithFormat(args, command.actions.list.flags);
  return withDatabase(async (local) => {
    const { tokens } = await local.execute("tokens.list", {});
    if (format === "json") await writeJson(io, tokens);
    else {
      const clusters = await local.clusters.list();
      const rows = tokens.map((token) => [
        token.id,
        token.name,
        token.prefix,
        describeGrants(token, clusters),
        token.state,
        token.expiresAt?.slice(0, 10) ?? "never",
        token.lastUsedAt?.slice(0, 16) ?? "never",
      ]);
      await writeTable(io.out.write, ["ID", "Name", "Prefix", "Role", "State", "Expires", "Last used"], rows);
      for (const { name, unserved } of tokens)
        if (unserved !== null)
          await io.errors.write(
            `${name}: refused ${unserved.request} at ${unserved.at.slice(0, 16)}. The script has to send this request directly to Consul.\n`,
          );
    }
    return exitCodes.fine;
  });
}

async function revokeToken(args: readonly string[], io: CommandIo): Promise<ExitCode> {
  const { positionals } = parseArguments(args, {});
  const [nameOrId = ""] = requirePositionals(positionals, 1, 1, "the token's ID or name");
  return withDatabase(async (local) => {
    const { tokens } = await local.execute("tokens.list", {});
    const matches = tokens.filter((token) => token.id === nameOrId || token.name === nameOrId);
    const [match, secondMatch] = matches;
    if (match === undefined) throw new UsageError(`No token with ID or name ${nameOrId}.`);
    if (secondMatch !== undefined) throw new UsageError(`Several tokens are named ${nameOrId}. Use the ID.`);
    await local.execute("tokens.revoke", { id: match.id });
    await io.out.write(`Revoked ${match.id}, ${match.name}.\n`);
    return exitCodes.fine;
  });
}
