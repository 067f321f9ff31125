/**
 * Memory for waiting KV records. Otherwise, every large value would need its own buffer, which is freed late. A slab is
 * used again after all its entries were released.
 */
export type KvSlab = {
  readonly buffer: Buffer;
  used: number;
  /** Entries that still use it. */
  live: number;
  /** The list that the slab returns to without entries; null while it is being filled. */
  free: KvSlab[] | null;
};

const slabBytesMin = 256 * 1024;
const freeSlabsMax = 8;
const freeSlabBytesMax = 1024 * 1024;

type Slabs = {
  /** Returns a slab with this many free bytes after the used ones. It stays unchanged until the next call. */
  readonly withSpace: (bytes: number) => KvSlab;
};

export function createSlabs(): Slabs {
  const free: KvSlab[] = [];
  let current = createSlab(slabBytesMin);
  return {
    withSpace: (bytes) => {
      if (current.used + bytes > current.buffer.length) {
        const full = current;
        current = takeFreeSlab(free, bytes) ?? createSlab(bytes);
        full.free = free;
        recycleIfUnused(full);
      }
      return current;
    },
  };
}

/** Call it for each entry, and again to keep an entry readable after its release. */
export function retainSlab(slab: KvSlab): void {
  slab.live += 1;
}

/** The entry stays readable until the next one is stored. */
export function releaseSlab(slab: KvSlab): void {
  slab.live -= 1;
  recycleIfUnused(slab);
}

function createSlab(bytes: number): KvSlab {
  const length = Math.max(slabBytesMin, 2 ** Math.ceil(Math.log2(bytes)));
  return { buffer: Buffer.allocUnsafeSlow(length), used: 0, live: 0, free: null };
}

function takeFreeSlab(free: KvSlab[], bytes: number): KvSlab | undefined {
  const at = free.findIndex(({ buffer }) => buffer.length >= bytes);
  const [slab] = at < 0 ? [] : free.splice(at, 1);
  if (slab !== undefined) {
    slab.used = 0;
    slab.free = null;
  }
  return slab;
}

function recycleIfUnused(slab: KvSlab): void {
  const { free } = slab;
  if (slab.live === 0 && free !== null) {
    slab.free = null;
    if (free.length < freeSlabsMax && slab.buffer.length <= freeSlabBytesMax) {
      free.push(slab);
    }
  }
}
