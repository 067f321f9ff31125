// Each Prisma client compiles its queries again, and a process of tests opens hundreds of clients. On SQLite, a plan
// depends only on the query, and Prisma doesn't change it, so the clients can share their plans.

type QueryCompiler = { compile(query: string): unknown; plans?: Map<string, unknown> };

const compilerModule = "@prisma/client/runtime/query_compiler_small_bg.sqlite.mjs";
/** Queries that create many rows are long, and never repeat. */
const queryCharsMax = 10_000;

export async function shareQueryPlans(): Promise<void> {
  const prototype: QueryCompiler = (await import(compilerModule)).QueryCompiler.prototype;
  if (prototype.plans !== undefined) return;
  const plans = new Map<string, unknown>();
  const { compile } = prototype;
  prototype.plans = plans;
  prototype.compile = function (query) {
    const plan = plans.get(query) ?? compile.call(this, query);
    if (query.length <= queryCharsMax) plans.set(query, plan);
    return plan;
  };
}
