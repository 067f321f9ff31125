import type { Database } from "#core/engine/db/index.ts";
import type { Scope } from "#core/kernel/operations/scope.ts";
import type { Measure, Trend, TrendPoint } from "../contract.ts";
import { createSqlQueries } from "./sql-queries.ts";
import { type HistorySpan, splitSpanToJson } from "./summary-sql.ts";
import {
  buildExtremesSql,
  buildSeriesEdgeSql,
  buildTrendPointsSql,
  buildTrendScopesSql,
  buildTrendSeries,
  type TrendEdge,
  type TrendSeries,
} from "./trend-sql.ts";

/** With a high and a low in each part, a wide chart has a point every eight pixels. */
const parts = 60;

/** The points of the history's chart. Their number doesn't grow with the history. */
export function createTrendStore({ prisma, dialect }: Database) {
  const { queryRows, queryJson } = createSqlQueries(prisma);

  async function readThinnedIds(
    series: TrendSeries,
    span: HistorySpan,
  ): Promise<{ ids: string[]; isThinned: boolean }> {
    const rowsMax = parts * series.orders.length;
    const oldest = await queryJson<TrendEdge>(buildSeriesEdgeSql(dialect, series, span, "ASC", rowsMax + 1));
    const [first] = oldest;
    if (first === undefined || oldest.length <= rowsMax)
      return { ids: oldest.map(([id]) => id), isThinned: false };
    const [[lastId, lastAt] = first] = await queryJson<TrendEdge>(
      buildSeriesEdgeSql(dialect, series, span, "DESC", 1),
    );
    const [firstId, firstAt] = first;
    const period: HistorySpan = [new Date(firstAt), new Date(Date.parse(lastAt) + 1)];
    const extremes = await queryJson<(string | null)[]>(
      buildExtremesSql(dialect, series, splitSpanToJson(period, parts)),
    );
    return { ids: [firstId, ...extremes.flat().filter((id) => id !== null), lastId], isThinned: true };
  }

  return {
    listTrendScopes: (span: HistorySpan) =>
      queryRows<Scope & { clusterName: string; drawnId: string | null }>(buildTrendScopesSql(span)),

    async readTrendPoints(
      scope: Scope,
      span: HistorySpan,
      measure: Measure,
    ): Promise<Pick<Trend, "points" | "isThinned">> {
      const thinnedSeries = await Promise.all(
        buildTrendSeries(scope, measure).map((series) => readThinnedIds(series, span)),
      );
      const keptIds = thinnedSeries.flatMap(({ ids }) => ids);
      const points = await queryJson<TrendPoint>(buildTrendPointsSql(dialect, keptIds));
      return {
        points: points.map((point) => ({ ...point, takenAt: new Date(point.takenAt).toISOString() })),
        isThinned: thinnedSeries.some(({ isThinned }) => isThinned),
      };
    },

    async listRestoresInto(
      { clusterId, datacenter }: Scope,
      [gte, lt]: HistorySpan,
    ): Promise<Trend["restores"]> {
      if (clusterId === null || datacenter === null) return [];
      const restores = await prisma.restore.findMany({
        where: { clusterId, datacenter, firstByteSentAt: { gte, lt } },
        select: { id: true, state: true, firstByteSentAt: true },
      });
      return restores
        .map(({ firstByteSentAt, ...restore }) =>
          firstByteSentAt === null ? null : { ...restore, sentAt: firstByteSentAt.toISOString() },
        )
        .filter((restore) => restore !== null);
    },
  };
}
