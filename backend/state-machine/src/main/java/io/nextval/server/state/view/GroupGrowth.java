package io.nextval.server.state.view;

import java.util.List;

/**
 * How the data of one group grows.
 *
 * @param sequences those that are refused, closest to a quota, or largest in a year; a few of each
 * @param otherBytesPerDay the growth of all other sequences together
 */
public record GroupGrowth(List<SequenceGrowth> sequences, double otherBytesPerDay) {}
