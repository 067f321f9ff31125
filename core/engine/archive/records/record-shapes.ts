// The structures of agent/structs that Consul writes. Listed are the fields that identify records, and those that
// aren't text although msgpack can't express that. All other fields are decoded as they are.
import { defineListShape, defineMapShape, definePackedShape, defineStruct, type Shape } from "./shape.ts";

const indexes = { CreateIndex: "index", ModifyIndex: "index" } as const;
const enterprise = { Namespace: "text", Partition: "text" } as const;

const service = defineStruct({
  ID: "text",
  Service: "text",
  Kind: "text",
  PeerName: "text",
  Meta: defineMapShape("any"),
  ...enterprise,
  ...indexes,
});
const check = defineStruct({
  Node: "text",
  CheckID: "text",
  Status: "text",
  ServiceID: "text",
  PeerName: "text",
  ...enterprise,
  ...indexes,
});

export const registerShape = defineStruct({
  Datacenter: "text",
  ID: "text",
  Node: "text",
  Address: "text",
  NodeMeta: defineMapShape("any"),
  PeerName: "text",
  Service: service,
  Check: check,
  ...enterprise,
  ...indexes,
});

export const tombstoneShape = defineStruct({
  Key: "text",
  Value: "bytes",
  Session: "text",
  ...enterprise,
  ...indexes,
});

export const coordinatesShape = defineListShape(
  defineStruct({ Node: "text", Segment: "text", Partition: "text" }),
);

export const sessionShape = defineStruct({
  ID: "text",
  Name: "text",
  Node: "text",
  ...enterprise,
  ...indexes,
});

export const legacyAclShape = defineStruct({
  ID: "text",
  Name: "text",
  Type: "text",
  Rules: "text",
  ...indexes,
});

export const tokenShape = defineStruct({
  AccessorID: "text",
  SecretID: "text",
  ExpirationTime: "time",
  CreateTime: "time",
  Hash: "bytes",
  ...enterprise,
  ...indexes,
});

/** Policies, roles and binding rules. */
export const aclObjectShape = defineStruct({
  ID: "text",
  Name: "text",
  Hash: "bytes",
  ...enterprise,
  ...indexes,
});

export const authMethodShape = defineStruct({ Name: "text", Type: "text", ...enterprise, ...indexes });

export const preparedQueryShape = defineStruct({ ID: "text", Name: "text", Token: "text", ...indexes });

export const intentionShape = defineStruct({
  ID: "text",
  SourceName: "text",
  DestinationName: "text",
  CreatedAt: "time",
  UpdatedAt: "time",
  Hash: "bytes",
  ...indexes,
});

export const caRootShape = defineStruct({
  ID: "text",
  Name: "text",
  NotBefore: "time",
  NotAfter: "time",
  RotatedOutAt: "time",
  ...indexes,
});

export const caProviderStateShape = defineStruct({ ID: "text", PrivateKey: "text", ...indexes });

export const caConfigShape = defineStruct({ ClusterID: "text", Provider: "text", ...indexes });

export const indexShape = defineStruct({ Key: "text", Value: "index" });

export const systemMetadataShape = defineStruct({ Key: "text", Value: "text", ...indexes });

export const autopilotShape = defineStruct({ ...indexes });

export const federationStateShape = defineStruct({
  Datacenter: "text",
  State: defineStruct({ Datacenter: "text", UpdatedAt: "time", PrimaryModifyIndex: "index", ...indexes }),
});

const serviceName = defineStruct({ Name: "text", ...enterprise });

/** The service is a name and a peer since 1.13, a name alone before. */
export const serviceVirtualIpShape = defineStruct({
  Service: defineStruct({ Name: "text", Peer: "text", ServiceName: serviceName, ...enterprise }),
  IP: "bytes",
  ...indexes,
});

export const freeVirtualIpShape = defineStruct({ IP: "bytes", ...indexes });

export const chunkingStateShape = defineStruct({
  ChunkMap: defineMapShape(defineListShape(defineStruct({ Data: "bytes" }))),
});

export const featureGateShape = defineStruct({
  Policy: defineStruct({ ...indexes }),
  Status: defineStruct({ ...indexes }),
});

/** The part of a config entry after its kind. `Hash` is a number here. */
export const configEntryShape: Shape = defineStruct({
  Datacenter: "text",
  Entry: definePackedShape(
    defineStruct({
      Kind: "text",
      Name: "text",
      // service-intentions keep the times of their original intentions.
      Sources: defineListShape(defineStruct({ LegacyCreateTime: "time", LegacyUpdateTime: "time" })),
      // Gateways and routes.
      Status: defineStruct({ Conditions: defineListShape(defineStruct({ LastTransitionTime: "time" })) }),
      ...enterprise,
      ...indexes,
    }),
  ),
});
