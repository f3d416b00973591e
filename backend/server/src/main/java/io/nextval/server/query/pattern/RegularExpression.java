package io.nextval.server.query.pattern;

import io.nextval.server.query.pattern.RegexParser.Node;
import io.nextval.server.query.pattern.RegexParser.Place;
import io.nextval.server.query.value.Budget;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.IntPredicate;

/**
 * A regular expression by PostgreSQL's rules. All ways to match are followed at once, character by
 * character, so that the time is at most length of text times length of expression, whatever the
 * expression; each step counts for the query's time. Of the matches that begin first the longest is
 * taken, or the shortest if the expression begins with a quantifier such as {@code *?}.
 */
final class RegularExpression {
    private static final int INSTRUCTIONS_MAX = 10_000;

    /**
     * A step of the program: a character, a place, a fork, or a place in the text to remember.
     *
     * @param next the step after this one
     * @param other for a fork, the way that is tried second; -1 for none
     * @param save where the place is remembered, -1 for nowhere
     */
    private record Step(
            @Nullable IntPredicate test, @Nullable Place place, int next, int other, int save) {}

    private final List<Step> program = new ArrayList<>();
    private final int groups;
    private final boolean shortest;
    private final int first;
    private int emitted;

    private RegularExpression(Node tree, int groups) {
        this.groups = groups;
        this.shortest = Boolean.FALSE.equals(greedy(tree));
        program.add(new Step(null, null, -1, -1, -1)); // step 0 is the end: it matches
        this.first = emit(tree, 0);
    }

    /**
     * @throws QueryException 2201B for what is no expression or too complex, 0AX00 for what is not
     *     served
     */
    static RegularExpression of(String pattern, boolean ignoreCase) {
        RegexParser parser = new RegexParser(pattern, ignoreCase);
        Node tree = parser.parse();
        return new RegularExpression(tree, parser.groups());
    }

    /** SIMILAR TO, in which % and _ are as in LIKE, and the whole text must match. */
    static RegularExpression similar(String pattern, String escape) {
        return of(SimilarPattern.toRegex(pattern, escape), false);
    }

    /** Whether the first quantifier takes as much as it can, null if there is none. */
    private static @Nullable Boolean greedy(Node node) {
        if (node instanceof Node.Repeat repeat) {
            return repeat.greedy();
        } else if (node instanceof Node.Group group) {
            return greedy(group.part());
        } else if (node instanceof Node.Sequence sequence) {
            for (Node part : sequence.parts()) {
                Boolean known = greedy(part);
                if (known != null) {
                    return known;
                }
            }
        }
        return node instanceof Node.Choice ? true : null;
    }

    /** Adds the steps of a part; returns the first of them. */
    private int emit(Node node, int next) {
        emitted++;
        if (emitted > INSTRUCTIONS_MAX) {
            throw RegexParser.invalid("regular expression is too complex");
        }
        if (node instanceof Node.One one) {
            return add(new Step(one.test(), null, next, -1, -1));
        } else if (node instanceof Node.At at) {
            return add(new Step(null, at.place(), next, -1, -1));
        } else if (node instanceof Node.Group group) {
            int end = add(new Step(null, null, next, -1, 2 * group.number() + 1));
            return add(new Step(null, null, emit(group.part(), end), -1, 2 * group.number()));
        } else if (node instanceof Node.Choice choice) {
            int way = -1;
            for (int i = choice.branches().size() - 1; i >= 0; i--) {
                int branch = emit(choice.branches().get(i), next);
                way = way < 0 ? branch : add(new Step(null, null, branch, way, -1));
            }
            return way;
        } else if (node instanceof Node.Repeat repeat) {
            return repeat(repeat, next);
        }
        int start = next;
        List<Node> parts = ((Node.Sequence) node).parts();
        for (int i = parts.size() - 1; i >= 0; i--) {
            start = emit(parts.get(i), start);
        }
        return start;
    }

    private int repeat(Node.Repeat repeat, int next) {
        int start = next;
        if (repeat.max() < 0) {
            start = add(new Step(null, null, -1, -1, -1));
            program.set(start, fork(emit(repeat.part(), start), next, repeat.greedy()));
        }
        for (int i = repeat.min(); i < repeat.max(); i++) {
            start = add(fork(emit(repeat.part(), start), next, repeat.greedy()));
        }
        for (int i = 0; i < repeat.min(); i++) {
            start = emit(repeat.part(), start);
        }
        return start;
    }

    private static Step fork(int again, int out, boolean greedy) {
        return new Step(null, null, greedy ? again : out, greedy ? out : again, -1);
    }

    private int add(Step step) {
        program.add(step);
        return program.size() - 1;
    }

    boolean matches(String text, Budget budget) {
        return find(text.codePoints().toArray(), 0, budget) != null;
    }

    /**
     * Finds the first match at or after a place.
     *
     * @return begin and end of the match and of each group, in characters; -1 for a group without a
     *     part in it; null if there is none
     */
    int @Nullable [] find(int[] text, int from, Budget budget) {
        Run run = new Run(text, budget);
        int @Nullable [] found = null;
        for (int i = from; i <= text.length; i++) {
            if (found == null) {
                int[] places = new int[2 * groups + 2];
                Arrays.fill(places, -1);
                places[0] = i;
                run.follow(first, i, places);
            }
            int[] ended = run.advance(i);
            found = ended == null ? found : ended;
            if (run.isOver() && found != null) {
                return found;
            }
        }
        return found;
    }

    /** The ways that are followed through one text, those that are preferred first. */
    private final class Run {
        private final int[] text;
        private final Budget budget;
        private final int[] seenAt = new int[program.size()];
        private List<int[]> places = new ArrayList<>();
        private List<Integer> steps = new ArrayList<>();

        Run(int[] text, Budget budget) {
            this.text = text;
            this.budget = budget;
            Arrays.fill(seenAt, -1);
        }

        boolean isOver() {
            return steps.isEmpty();
        }

        /** Adds the steps that come next without a character. */
        void follow(int start, int i, int[] saved) {
            int step = start;
            int[] known = saved;
            while (step >= 0 && seenAt[step] != i) {
                budget.step();
                seenAt[step] = i;
                Step now = program.get(step);
                if (step == 0 || now.test() != null) {
                    steps.add(step);
                    places.add(known);
                    return;
                }
                if (now.place() != null && !holds(now.place(), i)) {
                    return;
                }
                if (now.save() >= 0) {
                    known = known.clone();
                    known[now.save()] = i;
                }
                if (now.other() >= 0) {
                    follow(now.next(), i, known);
                    step = now.other();
                } else {
                    step = now.next();
                }
            }
        }

        /** Takes the character at a place; returns a match that ends before it, if there is one. */
        int @Nullable [] advance(int i) {
            List<Integer> current = steps;
            List<int[]> saved = places;
            steps = new ArrayList<>();
            places = new ArrayList<>();
            int @Nullable [] ended = null;
            for (int way = 0; way < current.size(); way++) {
                budget.step();
                int[] known = saved.get(way);
                boolean late = ended != null && known[0] > ended[0];
                Step step = program.get(current.get(way));
                if (current.get(way) == 0) {
                    if (ended == null || known[0] < ended[0]) {
                        ended = known.clone();
                        ended[1] = i;
                    }
                } else if (!late && i < text.length && step.test() != null) {
                    if (step.test().test(text[i])) {
                        follow(step.next(), i + 1, known);
                    }
                }
            }
            if (ended != null) {
                keepAsEarlyAs(ended[0]);
            }
            return ended;
        }

        /** Drops what begins after a match, and with it if the shortest is wanted. */
        private void keepAsEarlyAs(int begin) {
            for (int way = steps.size() - 1; way >= 0; way--) {
                int other = places.get(way)[0];
                if (other > begin || (shortest && other == begin)) {
                    steps.remove(way);
                    places.remove(way);
                }
            }
        }

        private boolean holds(Place place, int i) {
            boolean before = i > 0 && RegexClasses.isWord(text[i - 1]);
            boolean after = i < text.length && RegexClasses.isWord(text[i]);
            return switch (place) {
                case START -> i == 0;
                case END -> i == text.length;
                case WORD_START -> !before && after;
                case WORD_END -> before && !after;
                case WORD_EDGE -> before != after;
                case NO_WORD_EDGE -> before == after;
            };
        }
    }
}
