using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>Why a thread has stopped running.</summary>
internal enum Halt
{
    None,

    /// <summary>Its step is over.</summary>
    Paused,

    /// <summary>It can't take the step now; what it did doesn't count.</summary>
    Blocked,
    Crashed,

    /// <summary>An assert failed, or an exception wasn't caught.</summary>
    Failed,

    /// <summary>The check has returned.</summary>
    Finished,
}

/// <summary>Why a run is broken.</summary>
/// <param name="Error">The class of the exception; empty for an assert.</param>
/// <param name="Message">Its message.</param>
/// <param name="Place">Where it was raised.</param>
internal sealed record Failure(string Error, string Message, Place? Place);

/// <summary>A Python exception on its way through built-in code.</summary>
internal sealed class PythonException(Value error) : Exception
{
    public Value Error => error;
}

/// <summary>The thread halted in Python that built-in code had called.</summary>
internal sealed class HaltedException() : Exception("The thread has halted.");

/// <summary>The program violated an assumption under which steps were merged, so the search starts over.</summary>
internal sealed class RestartException() : Exception("The search has to start over.");
