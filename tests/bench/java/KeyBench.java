// Times the Java client's own key placement on fixed keys: a name and nanoseconds a line.
// The keys are those of tests/bench/src/lib.rs.
import java.util.Locale;
import org.apache.kafka.common.utils.Utils;

public class KeyBench {
    static volatile long sink;
    // As in a producer and on the native side, the count is not a constant that the compiler could fold.
    static volatile int partitionCount = 48;
    // The caller keeps the best of the lines with one name.
    static final int PASSES = 20;

    public static void main(String[] arguments) {
        for (int pass = 0; pass < PASSES; pass++) measure();
    }

    static void measure() {
        for (int length : new int[] {8, 16, 32, 64}) {
            byte[][] keys = keys(100_000, length);
            // As long as the native side takes for its four cases of a length. The first passes are the warm-up.
            long end = System.nanoTime() + 400_000_000L;
            double best = Double.POSITIVE_INFINITY;
            do {
                long start = System.nanoTime();
                sink += place(keys);
                best = Math.min(best, (System.nanoTime() - start) / (double) keys.length);
            } while (System.nanoTime() < end);
            System.out.printf(Locale.ROOT, "murmur2/%d %.2f%n", length, best);
        }
    }

    static long place(byte[][] keys) {
        long sum = 0;
        int partitions = partitionCount;
        for (byte[] key : keys) sum += Utils.toPositive(Utils.murmur2(key)) % partitions;
        return sum;
    }

    static byte[][] keys(int count, int length) {
        byte[][] keys = new byte[count][length];
        long x = 88172645463325252L;
        for (byte[] key : keys) {
            for (int at = 0; at < length; at++) {
                x ^= x << 13;
                x ^= x >>> 7;
                x ^= x << 17;
                key[at] = (byte) ('a' + Math.floorMod(x, 26));
            }
        }
        return keys;
    }
}
