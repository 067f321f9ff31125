/** `51d0 7be2 … 90aa 3f17`: enough of a hash to compare it visually. */
export function abbreviateHash(digest: string): string {
  if (digest.length <= 20) return digest;
  const sliceFourDigits = (from: number) => digest.slice(from, from + 4);
  const end = digest.length;
  return `${sliceFourDigits(0)} ${sliceFourDigits(4)} … ${sliceFourDigits(end - 8)} ${sliceFourDigits(end - 4)}`;
}
