/**
 * Reads each table of one PostgreSQL database, and logs the counts.
 *
 * A scan passes a file that was cut, and also the blank pages that later writes
 * leave in its place. So this asks all that can still know of the lost pages: an
 * index, the visibility map, the free space map and `relpages`.
 */
export const READ_TABLES = `
# An empty line would end the statement.
sed '/^$/d' >"$scratch/sql" <<'SQL'
DO $do$
DECLARE
  started timestamptz := (pg_stat_file('postgresql.auto.conf')).modification;
  t record; pages bigint; found_rows bigint; indexed bigint; blank bigint[]; was_idle boolean; is_lost boolean;
  tables bigint := 0; total bigint := 0;
BEGIN
  FOR t IN
    SELECT c.oid::regclass AS name, c.relpages, pg_relation_filepath(c.oid) AS path,
      n.nspname NOT IN ('pg_catalog', 'information_schema') AND NOT EXISTS (
        SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e'
      ) AS is_counted,
      -- A crash empties an unlogged table. The offsets below are those of the standard build.
      c.relpersistence = 'p' AND current_setting('block_size') = '8192' AND current_setting('segment_size') = '1GB'
        AND coalesce((SELECT amname = 'heap' FROM pg_am WHERE oid = c.relam), true) AS is_measured,
      (SELECT min(x.oid)::regclass FROM pg_index i JOIN pg_class x ON x.oid = i.indexrelid JOIN pg_am a ON a.oid = x.relam
        WHERE i.indrelid = c.oid AND i.indisvalid AND i.indpred IS NULL AND a.amname = 'btree') AS btree
    FROM pg_class c JOIN pg_namespace n ON n.oid = c.relnamespace
    WHERE c.relkind IN ('r', 'm') AND c.relispopulated AND c.relpersistence <> 't'
  LOOP
    BEGIN
      pages := pg_relation_size(t.name) / 8192;
      IF t.is_measured THEN
        -- A crash or a full disk can leave a part of a page, but no part of a disk block.
        is_lost := pg_relation_size(t.name) % 1024 <> 0;
        was_idle := (pg_stat_file(t.path || coalesce('.' || nullif((pages - 1) / 131072, 0), ''))).modification < started;

        -- Among an even sample and the first pages after the end, find those without a header.
        blank := ARRAY(
          SELECT b FROM (
            SELECT generate_series(0, pages - 1, pages / 512 + 1) UNION SELECT generate_series(greatest(pages - 1, 0), pages + 31)
          ) s (b)
          WHERE b >= pages OR pg_read_binary_file(
            t.path || coalesce('.' || nullif(b / 131072, 0), ''), b % 131072 * 8192 + 14, 2) = decode('0000', 'hex'));

        -- The free space map is not logged, so it can be ahead of a table that was being written.
        is_lost := is_lost OR EXISTS (
          SELECT FROM unnest(blank) b
          WHERE get_byte(pg_read_binary_file(t.path || '_vm', b / 32672 * 8192 + 24 + b % 32672 / 4, 1, true)
              || decode('00', 'hex'), 0) >> (b % 4 * 2)::int & 1 = 1
            OR was_idle AND get_byte(pg_read_binary_file(t.path || '_fsm', (b / 4069 + b / 16556761 + 2) * 8192 + 4123 + b % 4069, 1, true)
              || decode('00', 'hex'), 0) BETWEEN 1 AND 239);

        -- An index scan fails on a page after the end, but skips a blank one. Blank last pages are normal.
        IF NOT is_lost AND t.btree IS NOT NULL AND pages - 1 <> ALL (blank) AND pages > ANY (blank)
          AND current_setting('server_version_num')::int >= 130000
          AND EXISTS (SELECT FROM pg_available_extensions WHERE name = 'pageinspect' AND installed_version IS NULL) THEN
          CREATE EXTENSION pageinspect SCHEMA pg_catalog;
          is_lost := EXISTS (
            SELECT FROM generate_series(1, (pg_relation_size(t.btree) / 8192)::int - 1) p,
              LATERAL (SELECT get_raw_page(t.btree::text, p) AS page OFFSET 0) r,
              -- The flags of a leaf that is not deleted. Its first item can be a bound, which points to no row.
              bt_page_items(CASE WHEN get_byte(page, 8188) & 21 = 1 THEN page END) i
            WHERE itemoffset > 1 AND (htid::text::point)[0]::bigint = ANY (blank));
        END IF;

        -- VACUUM shortens a file before it lowers relpages, and leaves a visibility map.
        IF is_lost OR t.btree IS NULL AND pages < t.relpages AND pg_relation_size(t.name, 'vm') = 0 THEN
          RAISE data_corrupted USING MESSAGE = format('The file of %s has lost pages.', t.name);
        ELSIF t.btree IS NULL AND pages < t.relpages THEN
          RAISE '% is shorter than its statistics say. Check its rows, run ANALYZE on it, and test a new snapshot.', t.name;
        END IF;
      END IF;

      -- Comparing a row with itself fetches and decompresses its TOAST data, for any type.
      EXECUTE format('SELECT count(record_image_eq(r.*, r.*)) FROM ONLY %s r', t.name) INTO found_rows;
      IF t.btree IS NOT NULL THEN
        SET LOCAL enable_seqscan = off;
        EXECUTE format('SELECT count(*) FROM ONLY %s', t.name) INTO indexed;
        IF indexed <> found_rows THEN
          RAISE data_corrupted USING MESSAGE = format('%s has %s rows, and its index has %s.', t.name, found_rows, indexed);
        END IF;
      END IF;
      IF t.is_counted THEN
        tables := tables + 1;
        total := total + found_rows;
      END IF;
      -- The rollback frees the table's locks, which would otherwise run out.
      RAISE SQLSTATE 'RT000';
    EXCEPTION WHEN SQLSTATE 'RT000' THEN
    END;
  END LOOP;
  RAISE LOG 'counted % %', tables, total;
END $do$
SQL
`;
