package io.nextval.client.blocks;

import io.nextval.client.ClientException;
import io.nextval.client.Deadline;
import io.nextval.wire.Granted;

import org.jspecify.annotations.Nullable;

/**
 * One client's access to the blocks of a sequence, which it shares with the JVM's other clients.
 * Thread-safe. Taking an available value needs no lock and no allocation. A caller waits only when
 * no value is left, and the next reservation is requested before that happens.
 *
 * <p>The clients may be logged in as different users. A client may take from another client's
 * blocks only while it holds an unexpired lease that it reserved <em>itself</em>, its
 * <em>permission</em>. The server checked the user's privilege on the sequence when it granted that
 * lease, and a REVOKE does not return before the lease has expired.
 *
 * <p>The clients may also verify servers differently, for example with different TLS modes. Each
 * takes only from blocks that meet its own requirements; see {@link BlockSource#trusts}.
 */
public final class BlockTaker {
    private final BlockCache blocks;
    private final BlockSource source;
    private final AheadThreads threads;
    private final Runnable ahead = this::reserveAhead;

    /** The block that this client reserved last. Its lease is the client's permission. */
    private volatile Block own = Block.NONE;

    /** The last block that this client found it can trust. A race only repeats the check. */
    private Block trusted = Block.NONE;

    /** The last permission whose renewal was requested. A race only repeats the renewal. */
    private Block renewed = Block.NONE;

    /**
     * @param source reserves and draws values as this client's user
     * @param threads shared by all sequences of the client
     */
    public BlockTaker(BlockCache blocks, BlockSource source, AheadThreads threads) {
        this.blocks = blocks;
        this.source = source;
        this.threads = threads;
    }

    /** Returns whether the sequence is known to have a CACHE. */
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
        Granted reserved = takeReserved();
        return reserved != null ? reserved : blocks.takeOrReserve(this, 1, deadline);
    }

    /** The next value of the current block, without waiting; null if there is none. */
    public @Nullable Granted takeReserved() {
        Block block = blocks.current();
        long index = claimOne(block);
        return index >= 0 ? block.granted(index, 1) : null;
    }

    /** Returns the index of a value that the caller may have; negative if there is none. */
    private long claimOne(Block block) {
        Block permission = own;
        long index = permission.isOfSequenceOf(block) && trusts(block) ? block.claim() : -1;
        return index >= 0 && mayTake(permission, block, index) ? index : -1;
    }

    /**
     * The next {@code count} values, all or none. The rest of a block is discarded if it is too
     * small. A request for more values than the sequence's CACHE is drawn directly.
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

    /** Records the sequence's CACHE as a server has just reported it; 1 means strict. */
    public void cache(long values) {
        blocks.cache(values);
    }

    /**
     * Discards the reserved values after a direct draw. Must be called before any value of that
     * draw is returned to a caller.
     */
    public void passed() {
        blocks.passed();
    }

    BlockSource source() {
        return source;
    }

    /** Returns whether this client may take from the block. Check it again after the claim. */
    boolean mayTakeFrom(Block block) {
        Block permission = own;
        return permission.isOfSequenceOf(block) && permission.leftNanos() > 0 && trusts(block);
    }

    /**
     * Returns whether this client reserved the block itself or trusts the server that granted it.
     */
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

    /** Returns whether this client's permission is missing or due for renewal. */
    boolean needsPermission() {
        Block permission = own;
        return permission.isLate(permission.leftNanos());
    }

    /**
     * Returns the client that should reserve the block after this one, so that both clients trust
     * it. That is this client, unless the client that reserved {@code block} has stricter server
     * verification.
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
     * Returns whether the values claimed up to index {@code last} may be issued now. Starts the
     * next reservation in the background if it is due.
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
            // A caller that needs a value reserves again, and gets the error then.
        }
    }
}
