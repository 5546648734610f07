// @ts-check

/**
 * The timeline of each app. Rows are keyed by name, so a deletion and a later
 * creation share one timeline. Timestamps are ISO 8601 strings, which sort by
 * time in every database.
 *
 * @param {import('knex').Knex} knex
 */
exports.up = async function up(knex) {
  await knex.schema.createTable('timeline_entries', table => {
    table.comment('One thing that happened to an app');
    table.increments('id');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('at', 32).notNullable().comment('When it was first seen');
    table.text('entry').notNullable().comment('TimelineEntry as JSON');
    table.index(
      ['cluster', 'namespace', 'name', 'at', 'id'],
      'timeline_entries_app_idx',
    );
    table.index(['at'], 'timeline_entries_at_idx');
  });

  await knex.schema.createTable('timeline_marks', table => {
    table.comment('What was last seen of each app, by whichever replica');
    table.string('cluster', 253).notNullable();
    table.string('namespace', 63).notNullable();
    table.string('name', 253).notNullable();
    table.string('seen_at', 32).notNullable();
    table.text('marks').notNullable().comment('Names and values as JSON');
    table.primary(['cluster', 'namespace', 'name'], 'timeline_marks_pk');
    table.index(['seen_at'], 'timeline_marks_seen_at_idx');
  });
};

/**
 * @param {import('knex').Knex} knex
 */
exports.down = async function down(knex) {
  await knex.schema.dropTable('timeline_marks');
  await knex.schema.dropTable('timeline_entries');
};
