/** Prints what the Java runtime leaves to chance. */
public class Choices {
    public static void main(String[] arguments) {
        System.out.println(new Object().hashCode() + " " + Math.random() + " " + java.util.UUID.randomUUID());
        System.out.println(java.util.Set.of("a", "b", "c", "d", "e") + " " + System.nanoTime());
    }
}
