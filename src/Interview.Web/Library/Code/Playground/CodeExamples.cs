using System.Collections.Immutable;
using Interview.Playback.Playground;

namespace Interview.Web.Library.Code.Playground;

/// <summary>Starter files that include a check. The editor opens with the first one.</summary>
internal static class CodeExamples
{
    public static readonly ImmutableArray<TryExample> All =
    [
        new("lost-update", "A counter without a lock", """"
            from threading import Thread


            class Counter:
                def __init__(self):
                    self.value = 0

                def add(self):
                    self.value += 1


            def check():
                """Two threads add 1 each."""
                counter = Counter()
                ann = Thread(target=counter.add, name="Ann")
                bob = Thread(target=counter.add, name="Bob")
                ann.start()
                bob.start()
                ann.join()
                bob.join()
                assert counter.value == 2, "An update was lost."

            """"),
        new("deadlock", "Two locks in opposite order", """"
            from threading import Lock, Thread


            class Accounts:
                def __init__(self):
                    self.checking = Lock()
                    self.savings = Lock()

                def save(self):
                    with self.checking:
                        with self.savings:
                            pass

                def spend(self):
                    with self.savings:
                        with self.checking:
                            pass


            def check():
                """Two transfers in opposite directions."""
                accounts = Accounts()
                saver = Thread(target=accounts.save, name="Saver")
                buyer = Thread(target=accounts.spend, name="Buyer")
                saver.start()
                buyer.start()
                saver.join()
                buyer.join()

            """"),
        new("retry", "A retry after a lost reply", """"
            from interview import atomic, choose, say


            class Bank:
                def __init__(self):
                    self.charges = 0

                @atomic
                def charge(self):
                    self.charges += 1
                    if self.charges == 1 and choose(False, True):
                        say("The card is charged, but the reply is lost.")
                        raise TimeoutError()


            def pay(bank):
                try:
                    bank.charge()
                except TimeoutError:
                    bank.charge()


            def check():
                """One payment, whose first reply can get lost."""
                bank = Bank()
                pay(bank)
                assert bank.charges == 1, "The card was charged twice."

            """"),
    ];
}
