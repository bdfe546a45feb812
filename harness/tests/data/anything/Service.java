/** Threads that wait for each other, a timeout, and Java's random numbers. */
public class Service {
	public static void main(String[] arguments) throws Exception {
		long begin = System.nanoTime();
		Object lock = new Object();
		Thread other = new Thread(() -> {
			try {
				Thread.sleep(1000);
			} catch (InterruptedException e) {
				return;
			}
			synchronized (lock) {
				lock.notify();
			}
		});
		other.start();
		synchronized (lock) {
			lock.wait();
		}
		System.out.println("woken after " + Math.round((System.nanoTime() - begin) / 1e9));
		synchronized (lock) {
			lock.wait(2000);
		}
		System.out.println("timed out after " + Math.round((System.nanoTime() - begin) / 1e9) + " " + Math.random());
	}
}
