using Interview.Judge.Reading;
using Interview.Judge.Running.Values;

namespace Interview.Judge.Running;

/// <summary>A placeholder for an import, function, or class that can't be used. Only its use is refused.</summary>
internal sealed class Unavailable(string name, RefusedException refusal) : Definition(name, Author.Library)
{
    public RefusedException Refusal => refusal;
}
