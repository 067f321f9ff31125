import type { Database } from "#core/engine/db/index.ts";
import type { Scope } from "#core/kernel/scope.ts";
import type { Measure, Trend, TrendPoint } from "../contract.ts";
import { createSqlQueries } from "./sql-queries.ts";
import { partsOf, type Span } from "./summary-sql.ts";
import {
  type Edge,
  edgeSql,
  extremesSql,
  pointsSql,
  type Series,
  seriesOf,
  trendScopesSql,
} from "./trend-sql.ts";

/** With a high and a low in each part, a wide chart has a point every eight pixels. */
const parts = 60;

/** The points of the history's chart. Their number doesn't grow with the history. */
export function createTrendStore({ prisma, dialect }: Database) {
  const { queryRows, queryJson } = createSqlQueries(prisma);

  async function thin(series: Series, span: Span): Promise<{ ids: string[]; isThinned: boolean }> {
    const rowsMax = parts * series.orders.length;
    const oldest = await queryJson<Edge>(edgeSql(dialect, series, span, "ASC", rowsMax + 1));
    const [first] = oldest;
    if (first === undefined || oldest.length <= rowsMax)
      return { ids: oldest.map(([id]) => id), isThinned: false };
    const [[lastId, lastAt] = first] = await queryJson<Edge>(edgeSql(dialect, series, span, "DESC", 1));
    const [firstId, firstAt] = first;
    const period: Span = [new Date(firstAt), new Date(Date.parse(lastAt) + 1)];
    const extremes = await queryJson<(string | null)[]>(extremesSql(dialect, series, partsOf(period, parts)));
    return { ids: [firstId, ...extremes.flat().filter((id) => id !== null), lastId], isThinned: true };
  }

  return {
    trendScopes: (span: Span) =>
      queryRows<Scope & { clusterName: string; drawnId: string | null }>(trendScopesSql(span)),

    async trendPoints(
      scope: Scope,
      span: Span,
      measure: Measure,
    ): Promise<Pick<Trend, "points" | "isThinned">> {
      const kept = await Promise.all(seriesOf(scope, measure).map((series) => thin(series, span)));
      const keptIds = kept.flatMap(({ ids }) => ids);
      const points = await queryJson<TrendPoint>(pointsSql(dialect, keptIds));
      return {
        points: points.map((point) => ({ ...point, takenAt: new Date(point.takenAt).toISOString() })),
        isThinned: kept.some(({ isThinned }) => isThinned),
      };
    },

    async restoresInto({ clusterId, datacenter }: Scope, [gte, lt]: Span): Promise<Trend["restores"]> {
      if (clusterId === null || datacenter === null) return [];
      const restores = await prisma.restore.findMany({
        where: { clusterId, datacenter, firstByteSentAt: { gte, lt } },
        select: { id: true, state: true, firstByteSentAt: true },
      });
      return restores.flatMap(({ firstByteSentAt, ...restore }) =>
        firstByteSentAt === null ? [] : [{ ...restore, sentAt: firstByteSentAt.toISOString() }],
      );
    },
  };
}
