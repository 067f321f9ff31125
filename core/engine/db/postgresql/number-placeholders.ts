const numberedSqlCache = new Map<string, string>();
const cacheSizeMax = 500;

/** Replaces each `?` outside of texts and names by `$1`, `$2` … */
export function numberPlaceholders(text: string): string {
  const cachedSql = numberedSqlCache.get(text);
  if (cachedSql !== undefined) return cachedSql;
  let number = 0;
  const numberedSql = text.replace(/'(?:[^']|'')*'|"[^"]*"|\?/g, (part) => {
    if (part !== "?") return part;
    number += 1;
    return `$${number}`;
  });
  if (numberedSqlCache.size === cacheSizeMax) numberedSqlCache.clear();
  numberedSqlCache.set(text, numberedSql);
  return numberedSql;
}
