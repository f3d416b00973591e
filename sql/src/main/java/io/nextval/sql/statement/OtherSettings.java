package io.nextval.sql.statement;

import java.util.Set;

/**
 * Settings that other databases and their tools write, and that do not affect sequences: {@code
 * SET} accepts them without effect. A name in neither list is an error.
 */
public final class OtherSettings {
    /** PostgreSQL's settings that its users may change. */
    private static final Set<String> OF_POSTGRES =
            words(
                    """
                    allow_in_place_tablespaces allow_system_table_mods array_nulls
                    backend_flush_after backslash_quote backtrace_functions bytea_output
                    check_function_bodies client_connection_check_interval commit_delay
                    commit_siblings compute_query_id constraint_exclusion cpu_index_tuple_cost
                    cpu_operator_cost cpu_tuple_cost createrole_self_grant cursor_tuple_fraction
                    deadlock_timeout default_statistics_target default_table_access_method
                    default_tablespace default_text_search_config default_toast_compression
                    default_transaction_deferrable default_with_oids dynamic_library_path
                    effective_cache_size effective_io_concurrency enable_async_append
                    enable_bitmapscan enable_gathermerge enable_group_by_reordering enable_hashagg
                    enable_hashjoin enable_incremental_sort enable_indexonlyscan enable_indexscan
                    enable_material enable_memoize enable_mergejoin enable_nestloop
                    enable_parallel_append enable_parallel_hash enable_partition_pruning
                    enable_partitionwise_aggregate enable_partitionwise_join
                    enable_presorted_aggregate enable_seqscan enable_sort enable_tidscan
                    escape_string_warning event_triggers exit_on_error from_collapse_limit geqo
                    geqo_effort geqo_generations geqo_pool_size geqo_seed geqo_selection_bias
                    geqo_threshold gin_fuzzy_search_limit gin_pending_list_limit
                    hash_mem_multiplier icu_validation_level idle_session_timeout
                    ignore_checksum_failure io_combine_limit jit jit_above_cost jit_dump_bitcode
                    jit_expressions jit_inline_above_cost jit_optimize_above_cost
                    jit_tuple_deforming join_collapse_limit lc_messages lc_monetary lc_numeric
                    lc_time lo_compat_privileges local_preload_libraries log_duration
                    log_error_verbosity log_executor_stats log_lock_waits log_min_duration_sample
                    log_min_duration_statement log_min_error_statement log_min_messages
                    log_parameter_max_length log_parameter_max_length_on_error log_parser_stats
                    log_planner_stats log_replication_commands log_statement
                    log_statement_sample_rate log_statement_stats log_temp_files
                    log_transaction_sample_rate logical_decoding_work_mem
                    maintenance_io_concurrency maintenance_work_mem
                    max_parallel_maintenance_workers max_parallel_workers
                    max_parallel_workers_per_gather max_stack_depth min_parallel_index_scan_size
                    min_parallel_table_scan_size parallel_leader_participation parallel_setup_cost
                    parallel_tuple_cost password_encryption plan_cache_mode quote_all_identifiers
                    random_page_cost recursive_worktable_factor restrict_nonsystem_relation_kind
                    row_security scram_iterations seq_page_cost session_preload_libraries
                    session_replication_role sql_inheritance ssl_renegotiation_limit
                    stats_fetch_consistency synchronize_seqscans synchronous_commit
                    tcp_keepalives_count tcp_keepalives_idle tcp_keepalives_interval
                    tcp_user_timeout temp_buffers temp_file_limit temp_tablespaces
                    timezone_abbreviations track_activities track_counts track_functions
                    track_io_timing track_wal_io_timing transaction_deferrable transaction_timeout
                    transform_null_equals update_process_title vacuum_buffer_usage_limit
                    vacuum_cost_delay vacuum_cost_limit vacuum_cost_page_dirty
                    vacuum_cost_page_hit vacuum_cost_page_miss vacuum_failsafe_age
                    vacuum_freeze_min_age vacuum_freeze_table_age vacuum_multixact_failsafe_age
                    vacuum_multixact_freeze_min_age vacuum_multixact_freeze_table_age
                    wal_compression wal_consistency_checking wal_init_zero wal_recycle
                    wal_sender_timeout wal_skip_threshold work_mem xmlbinary xmloption
                    zero_damaged_pages
                    """);

    /** MariaDB's, Oracle's and SQL Server's, and those of SQL*Plus. */
    private static final Set<String> OF_OTHERS =
            words(
                    """
                    ansi_nulls ansi_padding ansi_warnings arithabort autocommit
                    character_set_client character_set_connection character_set_results
                    collation_connection concat_null_yields_null define echo escape feedback
                    foreign_key_checks heading linesize nls_calendar nls_comp nls_currency
                    nls_date_format nls_date_language nls_iso_currency nls_language
                    nls_length_semantics nls_nchar_conv_excp nls_numeric_characters nls_sort
                    nls_territory nls_time_format nls_time_tz_format nls_timestamp_format
                    nls_timestamp_tz_format nocount noexec numeric_roundabort pagesize
                    quoted_identifier scan serveroutput sql_log_bin sql_mode sql_notes
                    sqlblanklines system_versioning_insert_history termout time_zone timing
                    trimspool unique_checks verify xact_abort
                    """);

    private OtherSettings() {}

    private static Set<String> words(String words) {
        return Set.of(words.strip().split("\\s+"));
    }

    /**
     * Returns whether a setting, its name in lower case, has no effect here. PostgreSQL's users
     * make settings of their own, with a dot in the name; those of a MariaDB session begin with @.
     */
    public static boolean contains(String name) {
        return OF_POSTGRES.contains(name)
                || OF_OTHERS.contains(name)
                || name.indexOf('.') > 0
                || name.startsWith("@");
    }
}
