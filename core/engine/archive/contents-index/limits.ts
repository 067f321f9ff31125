// The writer stays within these limits and the reader checks them, so that a forged length can't make the reader
// allocate much memory.

const KiB = 1024;
const MiB = 1024 * KiB;

/** Keys per block. Reading and decoding a block takes about 60 µs, and every rank needs at most two. */
export const blockKeysMax = 256;
/** A block also ends once its keys, written out in full, have this many bytes. */
export const blockKeyBytesFull = 128 * KiB;
/** A longer key is listed under a shortened name, whose ID still fits into a URL. */
export const shortKeyBytesMax = 4 * KiB;
/** The longest key in the indexes of earlier versions, which didn't shorten any. */
export const keyBytesMax = 4 * MiB;
/** For other records, a block ends at this many characters or records. */
export const recordBlockCharsFull = 64 * KiB;
export const recordBlockRecordsMax = 512;
/** A longer string or byte field is replaced by a marker with its length. */
export const fieldBytesMax = 64 * KiB;
/** The same for a whole record: its large fields are cut until it fits. */
export const recordCharsMax = MiB;
/** Objects and lists nested deeper than this are cut. */
export const depthMax = 64;
/** Bytes of one block before compression. */
export const blockRawBytesMax = 2 * (keyBytesMax + blockKeyBytesFull) + MiB;
/** Facts and directory before compression. A million keys need 250 KB. */
export const tailRawBytesMax = 256 * MiB;
/** First keys of all blocks, written out in full. */
export const separatorBytesMax = 256 * MiB;
/** Keys out of order are collected up to this much memory, then sorted and written as a run of their own. */
export const lateBytesFull = 32 * MiB;
/** The maximum number of items per page. */
export const pageItemsMax = 1000;
/** A page also ends once its names have this many bytes. A response repeats each name up to six times. */
export const pageKeyBytesFull = 512 * KiB;
/** The same for the fields of other records, in characters. */
export const pageRecordCharsFull = 4 * MiB;
