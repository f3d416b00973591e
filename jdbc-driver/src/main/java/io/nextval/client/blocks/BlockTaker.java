package io.nextval.client.blocks;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

/**
 * One client's way to the reserved values of a sequence, which it shares with the other clients of
 * the JVM. Any thread. A value that is there is taken without a lock and without allocating; a
 * caller waits only when nothing is left, and the next reservation is asked for before that.
 *
 * <p>The clients may have logged in as different users. What one has reserved another may take only
 * while a block is valid that it has reserved <em>itself</em>: then a server has found that its
 * user may draw from this sequence, and a REVOKE does not return before that block is over.
 *
 * <p>They may also have asked for different proof of who the servers are. So each takes only what
 * was reserved with as much assurance as it wants itself, see {@link BlockSource#trusts}.
 */
public final class BlockTaker {
    private final BlockCache blocks;
    private final BlockSource source;
    private final AheadThreads threads;
    private final Runnable ahead = this::reserveAhead;

    /** What this client has reserved last, and so its permission. */
    private volatile Block own = Block.NONE;

    /**
     * What was found last to be good enough for this client. Racy: finding out twice is harmless.
     */
    private Block trusted = Block.NONE;

    /** The permission that was to be renewed last. Racy: renewing twice is harmless. */
    private Block renewed = Block.NONE;

    /**
     * @param source where this client gets values from, under its user
     * @param threads shared by all sequences of the client
     */
    public BlockTaker(BlockCache blocks, BlockSource source, AheadThreads threads) {
        this.blocks = blocks;
        this.source = source;
        this.threads = threads;
    }

    /** Whether the sequence is one with a CACHE, as far as is known. */
    public boolean hasCache() {
        return blocks.hasCache();
    }

    /** The next value. */
    public long next(Deadline deadline) throws ClientException {
        Block block = blocks.current();
        long index = claimOne(block);
        if (index >= 0) {
            return block.value(index);
        }
        Granted late = blocks.takeOrReserve(this, 1, deadline);
        return late == null ? source.draw(deadline) : late.first();
    }

    /**
     * As {@link #next(Deadline)}, as a grant that names the sequence's id. Returns null if the
     * caller must draw the value directly.
     */
    public @Nullable Granted takeOne(Deadline deadline) throws ClientException {
        Block block = blocks.current();
        long index = claimOne(block);
        return index >= 0 ? block.granted(index, 1) : blocks.takeOrReserve(this, 1, deadline);
    }

    /** Returns the index of a value that the caller may have; negative if there is none. */
    private long claimOne(Block block) {
        Block permission = own;
        long index = permission.isOfSequenceOf(block) && trusts(block) ? block.claim() : -1;
        return index >= 0 && mayTake(permission, block, index) ? index : -1;
    }

    /**
     * The next {@code count} values, all or none. What is left of a block is thrown away if it is
     * too little; more values than the sequence's CACHE are drawn directly.
     */
    public Granted next(long count, Deadline deadline) throws ClientException {
        Block permission = own;
        Block block = blocks.current();
        long index = permission.isOfSequenceOf(block) && trusts(block) ? block.claim(count) : -1;
        if (index >= 0 && mayTake(permission, block, index + count - 1)) {
            return block.granted(index, count);
        }
        Granted late = blocks.takeOrReserve(this, count, deadline);
        return late == null ? source.draw(count, deadline) : late;
    }

    /** The sequence's CACHE, as a server has just said; 1 means that nothing is kept. */
    public void cache(long values) {
        blocks.cache(values);
    }

    /** A server gave out values directly; called before any of them is returned to a caller. */
    public void passed() {
        blocks.passed();
    }

    BlockSource source() {
        return source;
    }

    /** Whether this client may take from the block; to be asked after the claim, too. */
    boolean mayTakeFrom(Block block) {
        Block permission = own;
        return permission.isOfSequenceOf(block) && permission.leftNanos() > 0 && trusts(block);
    }

    /** Whether this client takes what comes from there. */
    boolean trusts(Block block) {
        if (block == trusted) {
            return true;
        }
        boolean good = block.reservedBy() == this || source.trusts(block.server());
        if (good) {
            trusted = block;
        }
        return good;
    }

    boolean isPermitted() {
        return own.leftNanos() > 0;
    }

    /** Whether it is time to renew it, if there is any. */
    boolean needsPermission() {
        Block permission = own;
        return permission.isLate(permission.leftNanos());
    }

    /**
     * Who reserves what comes after the block, so that both take from it: this client, unless the
     * one that reserved the block asks for more.
     */
    BlockTaker successor(Block block) {
        BlockTaker before = block.reservedBy();
        return before != null && before != this && trusts(block) && !before.trusts(own)
                ? before
                : this;
    }

    void reserved(Block block) {
        own = block;
    }

    /**
     * Whether the values that were claimed up to {@code last} may be handed out now. Asks for the
     * next reservation if it is time to.
     */
    private boolean mayTake(Block permission, Block block, long last) {
        long nanos = System.nanoTime();
        long millis = System.currentTimeMillis();
        long left = block.leftNanos(nanos, millis);
        long permitted = permission.leftNanos(nanos, millis);
        if (left <= 0 || permitted <= 0) {
            return false;
        }
        if (block.wantsNext(last, left)) {
            block.nextIsAsked();
            BlockTaker next = successor(block);
            if (!next.threads.run(next.ahead)) {
                block.askLater(last);
            }
        } else if (permission != renewed && permission.isLate(permitted)) {
            renewed = permission;
            boolean unused = threads.run(ahead);
        }
        return true;
    }

    private void reserveAhead() {
        try {
            blocks.reserveAhead(this);
        } catch (ClientException e) {
            // who needs a value asks again, and is told
        }
    }
}
