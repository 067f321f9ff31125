import { recordExistingCopies } from "#core/backup/destinations/index.ts";
import { toDamageErrorIfCorrupt } from "#core/engine/db/index.ts";
import { createConcurrencyLimiter } from "#core/kernel/operations/limits.ts";
import type { Permission } from "#core/kernel/operations/permission.ts";
import { createApprovalGuard } from "#core/monitoring/protection/index.ts";
import { createApprovalService } from "#core/platform/approvals/index.ts";
import { createSystemRequest } from "#core/platform/audit/index.ts";
import { createEndpointCaller } from "./api/call-endpoint.ts";
import { createConsulApi } from "./api/consul-api.ts";
import { buildApiEndpoints } from "./api/endpoints.ts";
import { createEndpointMatcher } from "./api/match-endpoint.ts";
import { createMetrics } from "./api/metrics.ts";
import { createOpenApi } from "./api/open-api.ts";
import { createReadiness } from "./api/readiness.ts";
import { createStreams } from "./api/streams.ts";
import { createAuditChainWorker } from "./background/audit-chain-worker.ts";
import { createAuditIntentCloser } from "./background/audit-intent-closer.ts";
import { cleanUpOrResumeInterruptedWork } from "./background/end-interrupted.ts";
import { createScheduler } from "./background/scheduler.ts";
import { createWorkers } from "./background/workers.ts";
import { openDatabaseAndBaseServices, type RuntimeOptions } from "./base.ts";
import { createCommandCaller } from "./callers/command-caller.ts";
import { createCredentialFinder } from "./callers/find-credential.ts";
import { createCallerIdentifier } from "./callers/identify-caller.ts";
import { createSessions } from "./callers/sessions.ts";
import { migrateStoredData } from "./database/data-migrations.ts";
import { detectOldDatabaseAndCountStart } from "./database/database-origin.ts";
import { createDiskReserve } from "./database/disk-reserve.ts";
import { resolveSqlitePath } from "./database/open-server-database.ts";
import { executeAllOrNone } from "./execution/all-or-none.ts";
import { createExecute, prependStep } from "./execution/execute.ts";
import { createFailureLog } from "./execution/failure-log.ts";
import { createRefusalSummarizer } from "./execution/refusal-summarizer.ts";
import { restrictForRehearsal } from "./execution/rehearsal.ts";
import { cleanUpArchivesDeletedElsewhere } from "./instances/deleted-elsewhere.ts";
import { createInstanceSigner } from "./instances/instance-signature.ts";
import { createOperations, type ExecuteByName, type Operations } from "./operations.ts";
import { resetTwoFactorTrustOnNewIssuer } from "./provider-change.ts";
import { createServices } from "./services.ts";
import { applySettingsFile } from "./settings-file/apply.ts";
import { readSavedConfigs } from "./settings-file/empty-files.ts";
import { settingsFileCallerName } from "./settings-file/leftovers.ts";

export type Runtime = Awaited<ReturnType<typeof buildRuntime>>;

/** Creates and connects all services. First ends the interrupted work of a crashed process. */
export async function buildRuntime(options: RuntimeOptions) {
  const opened: (() => unknown)[] = [];
  try {
    return await start(options, opened);
  } catch (error) {
    // A failed start releases everything, above all the data folder.
    for (const close of opened.toReversed()) await close();
    throw toDamageErrorIfCorrupt(resolveSqlitePath(options.env), error);
  }
}

async function start(options: RuntimeOptions, opened: (() => unknown)[]) {
  const base = await openDatabaseAndBaseServices(options, opened);
  const { audit, box, clock, dataFolder, db, env, events, log } = base;
  const { access, baseUrl, clusters, deletion, images, isRestored, managed, tokens, version } = base;
  const limits = createConcurrencyLimiter();
  const approvals = createApprovalService({
    db,
    audit,
    clusters,
    box,
    clock,
    log,
    listUsers: () => access.users.list(null),
    readUserGrants: access.readUserGrants,
    isTokenActive: tokens.isActive,
    getRequiredPermission: (name): Permission =>
      operations[name as keyof Operations]?.permission ?? "cluster.manage",
    perform: (name, caller, input, request, claim): Promise<unknown> =>
      run(prependStep(operations[name as keyof Operations], claim), caller, input, request),
  });
  const services = createServices({ ...base, approvals }, limits, options);
  const { comparisons, contents, differences, drivers, health, oldDatabase, proxy } = services;
  const { readSettings, snapshots, supervisor, tickets } = services;
  const { alertStore, copyStore, lossStore } = services;
  await migrateStoredData({ db, box, clusters, contents, clock, readSettings, store: lossStore });
  const guard = createApprovalGuard({ readSettings, clusters, clock, approvals });
  const unguarded = createOperations({
    ...services,
    reschedule: () => scheduler.scheduleClock.reschedule(),
  });
  const operations = guard.guardOperations(env.isRehearsal ? restrictForRehearsal(unguarded) : unguarded);
  const endpoints = buildApiEndpoints(operations);
  const logFailure = createFailureLog(log);
  const repeats = createRefusalSummarizer({ audit, clock, log });
  const executing = { db, audit, log, logFailure, limits, repeats };
  const run = createExecute(executing);
  const execute: ExecuteByName = (name, caller, input, request) =>
    run(operations[name], caller, input, request);

  const reserve = createDiskReserve({ dataFolder, log }, options.reserveBytesMax);
  const openIntents = createAuditIntentCloser({ audit, tickets, log });
  const chainWatch = createAuditChainWorker({ audit, log, keepDays: env.SNAPKEEP_AUDIT_KEEP_DAYS ?? null });
  const databaseOrigin = await detectOldDatabaseAndCountStart({
    env,
    db,
    log,
    images,
    isRestored,
    dataFolder,
    oldDatabase,
  });
  await clusters.syncEnvironment(env);
  if (base.mayBeNew)
    await recordExistingCopies({
      drivers,
      snapshots,
      log,
      clock,
      store: copyStore,
      wasTakenDuringLoss: services.wasTakenDuringLoss,
    });
  await cleanUpOrResumeInterruptedWork(services, openIntents);
  if (options.lease !== undefined) await cleanUpArchivesDeletedElsewhere({ deletion, env, log });
  const scheduler = createScheduler(services, execute, options);
  const settingsFileCaller = { kind: "system", name: settingsFileCallerName } as const;
  await applySettingsFile(env.SNAPKEEP_SETTINGS ?? null, {
    clusters,
    managed,
    box,
    db,
    log,
    health,
    destinationService: services.destinationService,
    execute: (name, input) => execute(name, settingsFileCaller, input, createSystemRequest()),
    readConfigs: () => readSavedConfigs({ drivers, copyStore, alertStore, box }),
    groupRoles: access.groupRoles,
    declaredTokens: base.declaredTokens,
    together: (work) =>
      executeAllOrNone(executing, (run, tx) =>
        work((name, input) => run(operations[name], settingsFileCaller, input, createSystemRequest()), tx),
      ),
  });
  await resetTwoFactorTrustOnNewIssuer({ access, db, env, log }, execute);
  await scheduler.cleanUpAfterCrash();
  const workers = createWorkers({ ...services, scheduler, reserve, openIntents, chainWatch, repeats });
  workers.start();

  const sessions = createSessions({ access, audit, clock, log });
  const commands = createCommandCaller();
  let isStopping = false;

  return {
    version,
    baseUrl,
    dataFolder,
    /** The commands to try in the demo, one per line; null: there are none. */
    demo: env.SNAPKEEP_DEMO?.includes("\n") ? env.SNAPKEEP_DEMO : null,
    isRehearsal: env.isRehearsal,
    pageWaitMs: env.SNAPKEEP_PAGE_WAIT_MS,
    readiness: createReadiness({
      db,
      snapshots,
      supervisor,
      log,
      clock,
      getLastCheckMs: scheduler.scheduleClock.getLastCheckMs,
      isStopping: () => isStopping,
    }),
    /** The settings for the HTTP server. */
    web: {
      ownOrigin: env.SNAPKEEP_BASE_URL ?? null,
      hsts: env.SNAPKEEP_HSTS,
      trustedHops: env.SNAPKEEP_TRUSTED_PROXIES,
      proxyAddresses: env.SNAPKEEP_PROXY_ADDRESSES,
      /** Verifies the requests forwarded by waiting instances. null: there are none. */
      signForwarded: options.lease === undefined ? null : createInstanceSigner(box),
      requestsPerMinute: env.SNAPKEEP_REQUESTS_PER_MINUTE,
      findCredentialOwner: createCredentialFinder({ sessions, tokens, commands }),
      /** A request came through a proxy. */
      noteProxy: proxy.recordUntrustedProxy,
    },
    log,
    /** Logs errors outside of operations, too. */
    logFailure,
    operations,
    sessions,
    identifyCaller: createCallerIdentifier({ tokens, audit, clock, sessions, commands }),
    /** For commands on this host. */
    commandToken: commands.token,
    events,
    limits,
    endpoints,
    matchEndpoint: createEndpointMatcher(endpoints),
    callEndpoint: createEndpointCaller({ execute, isStopping: () => isStopping }),
    openApi: createOpenApi({ version, baseUrl, operations, endpoints }),
    streams: createStreams({ tickets, snapshots, comparisons, differences, audit, contents, clock }),
    consulApi: createConsulApi({ clusters, health, snapshots, tokens, audit, baseUrl, execute }),
    /** The setup token to print if there are no users yet. */
    setupToken: await access.issueSetupTokenIfNoUsers(),

    runSchedules: scheduler.scheduleClock.replanAndStartDueRuns,
    followOutages: services.outages.runRound,
    sweep: scheduler.sweep,
    watch: scheduler.watch,
    summarize: services.summarizer.compareAllInTurn,
    checkRemovals: scheduler.checkRemovals,
    checkLive: scheduler.checkLive,
    copy: scheduler.copy,
    compareUnansweredRestores: services.restores.compareUnansweredRestores,
    backUp: services.backups.runRound,
    metrics: createMetrics(services),

    execute,

    /** Ends running jobs with a reason, then closes everything. */
    async stop(): Promise<void> {
      isStopping = true;
      events.stop();
      await workers.stop();
      await clusters.close();
      await databaseOrigin.stop();
      await base.closeDatabaseAndUnlock();
    },
  };
}
