-- Only SQLite has an index for the search.
SELECT 1;
