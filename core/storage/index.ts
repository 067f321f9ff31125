export type {
  ArchiveStore,
  ArchiveWriter,
  ByteRange,
  CopyPlace,
  GrowingFile,
  Leftovers,
  Listed,
  RemovablePlace,
  RemovableStore,
  Stored,
} from "./contract.ts";
export { openPlace, withOwnRegion } from "./open-place.ts";
export { placeOfAddress } from "./place-address.ts";
export { createReadOnlyPlace } from "./read-only-place.ts";
export { createSealedPlace, type PlaceKeys, sealedSuffix } from "./sealed-place.ts";
