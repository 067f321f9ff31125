/**
 * The type of a value in a record. Old msgpack has the same type for text and bytes, so the shape distinguishes them.
 * It also finds values of a wrong type, which Consul could not load. Fields without a shape are decoded as they are,
 * because newer versions add fields, and a map of settings can contain anything.
 */
export type Shape =
  /** Any type. Bytes that are UTF-8 become text. */
  | "any"
  /** Text, or bytes if it isn't UTF-8. */
  | "text"
  | "bytes"
  | "time"
  /** A raft index. */
  | "index"
  | { readonly kind: "struct"; readonly fields: ReadonlyMap<string, Shape> }
  | { readonly kind: "list"; readonly item: Shape }
  /** A map whose keys are data. */
  | { readonly kind: "map"; readonly item: Shape }
  /** Text that contains another encoded value. If it isn't text, the value itself is used. */
  | { readonly kind: "packed"; readonly content: Shape };

export function defineStruct(fields: { readonly [name: string]: Shape }): Shape {
  return { kind: "struct", fields: new Map(Object.entries(fields)) };
}

export function defineListShape(item: Shape): Shape {
  return { kind: "list", item };
}

export function defineMapShape(item: Shape): Shape {
  return { kind: "map", item };
}

export function definePackedShape(content: Shape): Shape {
  return { kind: "packed", content };
}
