/** A datacenter of a cluster. */
export type Datacenter = { clusterId: string; datacenter: string };

/** A datacenter, a whole cluster (`datacenter` null), or the whole installation (both null). */
export type Scope = {
  clusterId: string | null;
  datacenter: string | null;
  /** Only the keys in this folder of the datacenter. */
  folder?: string;
};

/** The text for a scope in sets and maps. It never changes, because settings in the database contain it. */
export const toScopeKey = ({ clusterId, datacenter }: Scope): string => `${clusterId}/${datacenter}`;

/** Whether two things belong to the same datacenter, the same whole cluster, or both to all clusters. */
export const isSameScope = (scope: Scope, other: Scope): boolean =>
  scope.clusterId === other.clusterId && scope.datacenter === other.datacenter;

/** For objects without a cluster, such as users, and for those that concern all clusters. */
export const everywhere: Scope = { clusterId: null, datacenter: null };

/** Drops all other fields, which a query's filter would refuse, and an audit entry would store. */
export const pickScope = <Source extends Scope>({
  clusterId,
  datacenter,
}: Source): Pick<Source, keyof Datacenter> => ({ clusterId, datacenter });

/** Whether a setting, such as a channel, applies to a datacenter. One without a cluster can still name a datacenter. */
export const coversDatacenter = ({ clusterId, datacenter }: Partial<Scope>, dc: Scope): boolean =>
  (clusterId ?? dc.clusterId) === dc.clusterId && (datacenter ?? dc.datacenter) === dc.datacenter;
