// Times in state.bin. Consul writes the output of Go's time.MarshalBinary. Newer msgpack libraries can also write
// msgpack's own timestamps, so both are supported.

/** Seconds from Go's year 1 to 1970. */
const unixOfGoSeconds = 62_135_596_800;
const dateSecondsMax = 8_640_000_000_000;

/**
 * The time in ISO 8601, UTC, with as many decimals as it has. Returns null if the bytes aren't a time, and undefined if
 * the time is outside of any calendar. Go's zero time is `0001-01-01T00:00:00Z`, as in Consul's API.
 */
export function parseEncodedTime(bytes: Buffer): string | null | undefined {
  switch (bytes.length) {
    case 15:
    case 16:
      return parseGoTime(bytes);
    case 4:
      return formatUnixTimeAsIso(bytes.readUInt32BE(0), 0);
    case 8: {
      const both = bytes.readBigUInt64BE(0);
      return formatUnixTimeAsIso(Number(both & 0x3_ffff_ffffn), Number(both >> 34n));
    }
    case 12:
      return formatUnixTimeAsIso(Number(bytes.readBigInt64BE(4)), bytes.readUInt32BE(0));
    default:
      return null;
  }
}

/**
 * A version byte, int64 seconds since year 1, int32 nanoseconds, int16 minutes of offset. The offset doesn't matter
 * here.
 */
function parseGoTime(bytes: Buffer): string | null | undefined {
  if (bytes[0] !== bytes.length - 14) {
    return null;
  }
  return formatUnixTimeAsIso(Number(bytes.readBigInt64BE(1)) - unixOfGoSeconds, bytes.readInt32BE(9));
}

export function formatUnixTimeAsIso(unixSeconds: number, nanoseconds: number): string | undefined {
  if (Math.abs(unixSeconds) > dateSecondsMax || nanoseconds < 0 || nanoseconds > 999_999_999) {
    return undefined;
  }
  const whole = new Date(unixSeconds * 1000).toISOString().slice(0, -5);
  const decimals = nanoseconds === 0 ? "" : `.${String(nanoseconds).padStart(9, "0").replace(/0+$/, "")}`;
  return `${whole}${decimals}Z`;
}
